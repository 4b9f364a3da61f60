// Package htmlreport renders an explanation as one HTML page, to attach to a support case. The page has no script and loads
// nothing; text from the cluster is escaped by html/template.
package htmlreport
