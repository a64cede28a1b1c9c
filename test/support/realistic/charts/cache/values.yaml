replicas: 2
storage: 1024Mi
