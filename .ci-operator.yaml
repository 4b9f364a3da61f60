build_root_image:
  name: release
  namespace: openshift
  tag: rhel-9-release-golang-1.26-openshift-5.0
