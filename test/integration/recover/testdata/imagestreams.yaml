# This stands in for openshift-apiserver. Like that, it ignores the status in a create or an update, and refuses a tag that
# refers to an image of a stream without images.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: imagestreams.image.openshift.io}
spec:
  group: image.openshift.io
  scope: Namespaced
  names: {plural: imagestreams, kind: ImageStream}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-validations:
        - rule: has(self.status) || !has(self.spec.tags) || self.spec.tags.all(t, t.from.kind != 'ImageStreamImage')
        properties:
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
          spec:
            type: object
            properties:
              tags:
                type: array
                maxItems: 10
                items:
                  type: object
                  properties:
                    name: {type: string}
                    from: {type: object, properties: {kind: {type: string}, name: {type: string}}}
