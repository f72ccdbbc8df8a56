tag: '1'
host: db
# Generated if it is empty.
password: ''
webhooks: [first]
maps: [settings]
hasSeed: false
hasRandomJob: false
