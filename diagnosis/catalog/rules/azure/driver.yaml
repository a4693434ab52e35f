name: Azure
