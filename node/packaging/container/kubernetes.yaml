# One node in Kubernetes. Set the image, the address that peers dial, and a storage class if the
# cluster has no default one; then:
#   kubectl apply -f kubernetes.yaml
#   kubectl exec -it fedcat-0 -- fedcat setup      (or join), once; the node then starts by itself
# Keep replicas at 1: two pods with the same keys would sign conflicting versions.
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
      # Prometheus's usual configuration for annotated pods copies their labels, so this names the
      # job that the alert FedcatDown watches. In a PodMonitor, set `jobLabel: job`.
      labels: {app: fedcat, job: fedcat}
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "7480"
    spec:
      automountServiceAccountToken: false # fedcat never calls the Kubernetes API
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 7400
        runAsGroup: 7400
        fsGroup: 7400
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: fedcat
          image: registry.example/fedcat:0.7.0
          command:
            - /bin/sh
            - -c
            - |
              trap 'exit 0' TERM
              # fsGroup opens every file to the group, with some storage drivers at every mount,
              # and fedcat refuses such keys, tokens and passphrase files. A key that everyone can
              # read stays refused.
              find . -mindepth 1 -name lost+found -prune -o ! -type l -uid "`id -u`" \
                -perm /g=rwx -exec chmod g-rwx {} +
              # Wait until `fedcat setup` or `fedcat join` has entered a federation.
              # A node does not need the file again once `fedcat repair` has set it aside.
              if [ ! -s bootstrap.json ] && [ ! -e bootstrap.json.damaged ]; then
                until [ -s bootstrap.json ]; do sleep 2; done
                sleep 5
              fi
              # The probe and the Service connect to the pod's address, not to 127.0.0.1.
              FEDCAT_HTTP_LISTEN=:7480 exec fedcat run
          workingDir: /var/lib/fedcat
          ports:
            - {name: peers, containerPort: 7400}
            - {name: http, containerPort: 7480}
            # With notify.listen 'tcp://*:7490' and notify.curve true in fedcat.yaml:
            # - {name: notify, containerPort: 7490}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          resources:
            requests: {cpu: 100m, memory: 256Mi}
            limits: {memory: 2Gi}
          # With TLS in fedcat.yaml, add `scheme: HTTPS`. There is no liveness or startup probe: it
          # would kill a pod that waits for `fedcat setup`, or recovers a large store.
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 15 # at 10 or less, the probe's own 503s could raise FedcatErrors
            timeoutSeconds: 5
            failureThreshold: 8 # a ready node that catches up for a moment keeps its readers
          volumeMounts:
            - {name: home, mountPath: /var/lib/fedcat}
            - {name: tmp, mountPath: /var/tmp}
      volumes:
        # For large imports and harvests. Not `medium: Memory`: these files exist to save memory.
        - {name: tmp, emptyDir: {}}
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
# Peers outside the cluster dial this address: list it under `announce` in fedcat.yaml.
apiVersion: v1
kind: Service
metadata:
  name: fedcat-peers
spec:
  type: LoadBalancer
  # A node becomes ready by syncing with a peer, so peers must reach it before it is ready.
  publishNotReadyAddresses: true
  selector: {app: fedcat}
  ports:
    - {name: peers, port: 7400, targetPort: peers}
