package plane

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/apiserver"
)

// noEncryption makes an API server behave like one without a configuration.
const noEncryption = `{"kind":"EncryptionConfiguration","apiVersion":"apiserver.config.k8s.io/v1","resources":[
{"resources":["configmaps"],"providers":[{"identity":{}}]},{"resources":["secrets"],"providers":[{"identity":{}}]}]}
`

// readEncryption returns the configuration that the controllers want to be rolled out; empty if there is none.
func (p *Plane) readEncryption(ctx context.Context) (string, error) {
	if !p.options.EncryptionControllers {
		return "", nil
	}
	secret, err := p.client.CoreV1().Secrets(apiserver.Namespace).Get(ctx, apiserver.EncryptionSecret, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return "", nil
	}
	if err != nil {
		return "", fmt.Errorf("read the encryption configuration: %w", err)
	}
	return string(secret.Data[apiserver.EncryptionSecret]), nil
}
