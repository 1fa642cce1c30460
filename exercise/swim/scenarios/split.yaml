# The network splits into two halves for eight seconds. That is too short to declare anybody dead: all members refute.
# Try 15s..60s: then each half declares the other half dead. How long until they find each other again, and why?
nodes: 20
latency: 10..50ms
for: 60s
partition: 0-9/10-19@15s..23s
