title: An outage needs at least one failure domain of the cluster
model: outage
given: {example: two-sites}
steps:
  - simulate-outage: {domains: [cellar]}
    expect: {outcome: unknown-domain}
    because: unknown-domain
  - simulate-outage: {domains: []}
    expect: {outcome: no-failed-domains}
    because: no-failed-domains
