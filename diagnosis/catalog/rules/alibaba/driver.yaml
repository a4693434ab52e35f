name: Alibaba Cloud Disk
provisioners: [diskplugin.csi.alibabacloud.com]
