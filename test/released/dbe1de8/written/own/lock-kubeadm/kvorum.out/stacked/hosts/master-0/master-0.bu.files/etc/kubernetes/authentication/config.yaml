apiVersion: apiserver.config.k8s.io/v1
kind: AuthenticationConfiguration
anonymous:
  enabled: true
  conditions:
    - path: /livez
    - path: /readyz
    - path: /healthz
jwt:
  - issuer:
      url: https://sso.example.org
      audiences:
        - kubernetes
      certificateAuthority: |
        -----BEGIN CERTIFICATE-----
        MIIBizCCATGgAwIBAgIUVfeio66w185AXuM/2xu5iWu0G7gwCgYIKoZIzj0EAwIw
        GjEYMBYGA1UEAwwPc3NvLmV4YW1wbGUub3JnMCAXDTI2MTIzMDAwMzYyOFoYDzIx
        MjYxMjA2MDAzNjI4WjAaMRgwFgYDVQQDDA9zc28uZXhhbXBsZS5vcmcwWTATBgcq
        hkjOPQIBBggqhkjOPQMBBwNCAAQbao5n6m62CXEbpLfIQykOHYqYutHk0y/gKMP2
        Icz311BJZg/IG1H6VGn6ec41+fDJVDQREHWGxIQs7OP+EWZco1MwUTAdBgNVHQ4E
        FgQU0ZiTb58dgnmVJ0Xvbb3q459cFY0wHwYDVR0jBBgwFoAU0ZiTb58dgnmVJ0Xv
        bb3q459cFY0wDwYDVR0TAQH/BAUwAwEB/zAKBggqhkjOPQQDAgNIADBFAiEAisMx
        XzTzYX+BqgNAxjzNLmG4zJ0q3zSzZ4AEoqvA12UCIHtn1iLttvw2no4DOtXsUjs/
        BN+TnRfP06cAv8hicSIM
        -----END CERTIFICATE-----
    claimValidationRules:
      - claim: hd
        requiredValue: example.org
    claimMappings:
      username:
        claim: email
        prefix: "user:"
      groups:
        claim: roles
        prefix: "role:"
