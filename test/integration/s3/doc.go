// Package s3 runs a real S3 server, SeaweedFS or MinIO, on the loopback interface, and tests off-site copies against it.
// `make s3-server` installs the server.
package s3
