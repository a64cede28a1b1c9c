apiVersion: gatehouse/v1
kind: PolicyTest
objects: [policy.yaml]
tests:
  - name: denies a ConfigMap with data
    object: configmap.yaml
    expect: { verdict: denied, policy: no-data }
  - name: fails on purpose
    object: configmap.yaml
    expect: { verdict: allowed }
