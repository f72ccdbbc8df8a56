# The settings of the company's own Deckhouse module.
x-config-version: 1
type: object
required: [costCenter]
properties:
  costCenter:
    type: string
    pattern: '^[0-9]{4}$'
    description: The cost center that pays for the cluster.
  schedule:
    type: string
    enum: [Daily, Weekly]
    default: Weekly
    description: How often the report is sent.
  token:
    type: string
    description: The token for the accounting service.
