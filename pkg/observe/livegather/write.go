package livegather

import (
	"context"
	"encoding/json"
	"net/http"
)

// Write sends a request that changes something, with a body in JSON. That of a PATCH is a merge patch.
func (c *Cluster) Write(ctx context.Context, method, uri string, body any) error {
	text, err := json.Marshal(body)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	contentType := "application/json"
	if method == http.MethodPatch {
		contentType = "application/merge-patch+json"
	}
	return c.request(uri).Verb(method).SetHeader("Content-Type", contentType).Body(text).Do(ctx).Error()
}
