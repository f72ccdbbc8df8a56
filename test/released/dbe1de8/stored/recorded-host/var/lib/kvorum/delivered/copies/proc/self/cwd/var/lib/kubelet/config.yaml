kind: KubeletConfiguration
