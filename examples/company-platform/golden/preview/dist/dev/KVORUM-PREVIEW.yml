# This is a preview from KVORUM_PREVIEW, with placeholders instead of secrets. It cannot be deployed.
apiVersion: kind: metadata: this invalid line stops kubectl and GitOps tools
