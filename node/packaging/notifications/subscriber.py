#!/usr/bin/python3
"""[CURSOR=C] [TOKEN=T] subscriber.py ENDPOINT URL PARTICIPANT-ID|all [NODE.key OWN.key_secret]"""
import json
import os
import sys
from typing import Any
from urllib.request import Request, urlopen
import zmq.auth
endpoint, url, who, *keys = sys.argv[1:]
topic, counter = ("", "sequence") if who == "all" else (who, "participant_sequence")
headers = {"Authorization": f"Bearer {os.getenv('TOKEN')}"} if os.getenv("TOKEN") else {}
socket, changes = zmq.Context().socket(zmq.SUB), url.rstrip("/") + "/v1/changes?signed=1&after="
if keys:
    socket.curve_serverkey = zmq.auth.load_certificate(keys[0])[0]
    socket.curve_publickey, socket.curve_secretkey = zmq.auth.load_certificate(keys[1])
socket.subscribe(topic)
socket.connect(endpoint)
last: Any = os.getenv("CURSOR") and {"cursor": os.getenv("CURSOR"), "stream": None, counter: 0}
while True:
    message = json.loads(socket.recv_multipart()[1])
    step = 0 if message["event"] == "heartbeat" else 1  # a heartbeat repeats the last number
    if last and (message["stream"], message[counter]) != (last["stream"], last[counter] + step):
        page = {"cursor": last["cursor"], "more": True}  # a gap or a restart: catch up
        while page["more"]:
            page = json.load(urlopen(Request(f"{changes}{page['cursor']}", headers=headers)))
            for change in (c for c in page["changes"] if who in ("all", c.get("participant", who))):
                print("missed", json.dumps(change), flush=True)
    if step or not last:
        print(message["event"], json.dumps(message), flush=True)
    last = message
