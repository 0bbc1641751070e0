import { editedDocument } from '../../src/checks/fix';
import type { Edit } from '../../src/language/declaration';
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

/** Returns the design after some edits. */
export function editedDesign({ documents }: Design, edits: readonly Edit[]): Design {
  return readDesign(documents.map((document) => editedDocument(document, edits)));
}
