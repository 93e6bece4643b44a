# /definitions/streams/clicks
definitions: {streams: {clicks: {mode: on-demand, shards: 2}}}
