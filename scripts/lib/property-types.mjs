// Asks the compiler about a property, because Oxlint gives no types to the rules of a project.
import { getTokenAtPosition, isBindingElement } from 'typescript/ast';
import { API } from 'typescript/sync';
import { inProject, root } from './project.mjs';

// Starts before Oxlint reserves its large buffers, with which a system can refuse to start a process.
const compiler = new API({ cwd: root });

/** The project as it is on disk, read at the first question. */
let snapshot;

function declarationsAt({ program, checker }, file, key) {
  const { parent, text } = getTokenAtPosition(program.getSourceFile(file), key.range[0]);
  const owner = isBindingElement(parent) ? parent.parent : parent.expression;
  const ownerType = checker.getApparentType(checker.getNonNullableType(checker.getTypeAtLocation(owner)));
  const property = checker.getPropertyOfType(ownerType, text);
  if (!property) return [];
  const type = checker.getNonNullableType(checker.getTypeOfSymbol(property));
  if (type.id !== checker.getStringType().id) return [];
  return property.declarations.map((handle) => handle.resolve());
}

/**
 * @param {object} context that of a lint rule
 * @param {object} key the node `name` in `owner.name`, `owner['name']` or `const { name } = owner`
 * @returns {import('typescript/ast').Node[]} the declarations of the property; none unless its type is `string`
 */
export function stringPropertyDeclarations({ filename, sourceCode }, key) {
  snapshot ??= compiler.createSnapshot({ openProjects: [inProject('tsconfig.json')] });
  const project = snapshot.getDefaultProjectForFile(filename);
  if (project?.program.getSourceFile(filename)?.text === sourceCode.text) return declarationsAt(project, filename, key);

  // An editor lints text that has changed since.
  let declarations = [];
  compiler.runWithTemporaryFileUpdate(snapshot, filename, sourceCode.text, (changed) => {
    declarations = declarationsAt(changed.getDefaultProjectForFile(filename), filename, key);
  });
  return declarations;
}
