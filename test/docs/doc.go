// Package docs tests the documentation: links lead somewhere, and the reference pages agree with the code.
package docs
