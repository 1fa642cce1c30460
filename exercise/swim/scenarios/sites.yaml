# Two data centres, each a pool with two bridges. A member of east crashes, then a bridge, then the other bridge.
# What does west believe about east in the end? Try --topology flat, or --compare to see both side by side.
sites: east=10,west=10
wan-latency: 80..120ms
wan-loss: 2%
topology: pools
for: 130s
crash:
  - node7@15s
  - node1@35s
  - node2@60s
