apiVersion: deckhouse.io/v1
kind: ClusterAuthorizationRule
metadata:
  name: admins
spec:
  accessLevel: SuperAdmin
  subjects:
    - kind: User
      name: oncall@example.com
