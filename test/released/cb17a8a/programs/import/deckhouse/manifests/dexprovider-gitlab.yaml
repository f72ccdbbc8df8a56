apiVersion: deckhouse.io/v1
kind: DexProvider
metadata:
  name: gitlab
spec:
  type: Gitlab
  displayName: GitLab
  gitlab:
    baseURL: https://gitlab.shop.example.com
    clientID: dex
    clientSecret: <secret:env:DEX_PROVIDER_GITLAB_CLIENT_SECRET>
    groups:
      - platform
      - oncall
      - developers
