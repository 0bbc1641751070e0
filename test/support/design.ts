import { createDocument, type Document } from '../../src/language/document';
import type { Cluster } from '../../src/model/cluster';
import { readDesign, type Design } from '../../src/model/design';

/** Creates a document from a text. */
export function documentOf(text: string): Document {
  return createDocument('test.hacluster', text);
}

/** Returns the design in a text. */
export function designOf(text: string): Design {
  return readDesign([documentOf(text)]);
}

/** Returns the cluster in a text. */
export function clusterOf(text: string): Cluster {
  return designOf(text).cluster;
}
