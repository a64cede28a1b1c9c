apiVersion: v2
name: cache
description: A replicated cache with persistent volumes
version: 0.9.2
appVersion: "7.4"
