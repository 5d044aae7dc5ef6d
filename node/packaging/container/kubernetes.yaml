# One node in Kubernetes. Put in the image, the address that others dial, and a storage class if the
# cluster has no default one; then:
#   kubectl apply -f kubernetes.yaml
#   kubectl exec -it fedcat-0 -- fedcat setup      (or join), once; the node starts by itself then
# Two replicas would be one node with two clocks and one key: there is always one.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: fedcat
spec:
  serviceName: fedcat
  replicas: 1
  selector:
    matchLabels: {app: fedcat}
  template:
    metadata:
      labels: {app: fedcat}
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "7480"
    spec:
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 7400
        runAsGroup: 7400
        fsGroup: 7400
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: fedcat
          image: registry.example/fedcat:0.3.0
          # Before it is set up there is nothing to run: it waits for `fedcat setup` or `fedcat join`.
          command: ["/bin/sh", "-c", "until [ -s fedcat.yaml ]; do sleep 2; done; exec fedcat run"]
          ports:
            - {name: peers, containerPort: 7400}
            - {name: http, containerPort: 7480}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          resources:
            requests: {cpu: 100m, memory: 256Mi}
            limits: {memory: 2Gi}
          readinessProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 10
          volumeMounts:
            - {name: home, mountPath: /var/lib/fedcat}
  volumeClaimTemplates:
    - metadata:
        name: home
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 20Gi}}
---
apiVersion: v1
kind: Service
metadata:
  name: fedcat
spec:
  selector: {app: fedcat}
  ports:
    - {name: http, port: 7480, targetPort: http}
---
# Peers in other places dial this address: name it under `announce` in fedcat.yaml.
apiVersion: v1
kind: Service
metadata:
  name: fedcat-peers
spec:
  type: LoadBalancer
  selector: {app: fedcat}
  ports:
    - {name: peers, port: 7400, targetPort: peers}
