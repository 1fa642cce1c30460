strategy: push-pull
nodes: 25
for: 12s
