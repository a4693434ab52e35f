name: KubeVirt and Harvester
name_ja: KubeVirt と Harvester
