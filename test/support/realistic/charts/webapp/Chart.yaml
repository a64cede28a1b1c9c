apiVersion: v2
name: webapp
description: A web service with configuration, credentials and a migration hook
version: 1.4.0
appVersion: "2.3"
