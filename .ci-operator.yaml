build_root_image:
  name: release
  namespace: openshift
  tag: rhel-9-release-golang-1.27-openshift-5.1
