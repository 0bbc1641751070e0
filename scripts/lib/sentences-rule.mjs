// Lint rule: code decides by data, and never by reading or cutting a sentence that it shows to users.
import { stringPropertyDeclarations } from './property-types.mjs';

/** Properties that hold a sentence in every type of the project. */
const sentenceNames = new Set(['message', 'headline', 'sentence', 'lead']);

/** The types whose `text` is a sentence. That of a word or document is input. */
const typesWithText = new Set(['TraceEvent', 'TimedAction']);

// prettier-ignore
const readingMethods = new Set([
  'at', 'charAt', 'endsWith', 'exec', 'includes', 'indexOf', 'lastIndexOf', 'match', 'matchAll', 'replace', 'replaceAll', 'search',
  'slice', 'split', 'startsWith', 'substring', 'test',
]);

/** Methods that look for their first argument, or in it. */
const searchingMethods = new Set(['endsWith', 'exec', 'includes', 'indexOf', 'lastIndexOf', 'startsWith', 'test']);

/** Methods whose result is still the sentence. */
const keepingMethods = new Set(['toLowerCase', 'toUpperCase', 'trim', 'trimEnd', 'trimStart']);

const methodOf = ({ callee }) => (callee.type === 'MemberExpression' ? callee.property.name : undefined);

/** Asking whether there is a sentence does not read it. */
const isNothing = (node) => node.name === 'undefined' || node.raw === 'null' || node.value === '';

/** @returns {(node: object) => boolean} a test for expressions whose value is a sentence */
function sentenceTest(context) {
  const { sourceCode } = context;

  const isSentenceProperty = (key, isComputed) => {
    const name = isComputed ? key.value : key.name;
    if (name !== 'text' && !sentenceNames.has(name)) return false;
    return stringPropertyDeclarations(context, key).some((declaration) =>
      name === 'text'
        ? typesWithText.has(declaration.parent.name?.text)
        : !declaration.getSourceFile().isDeclarationFile,
    );
  };

  const isSentenceVariable = (node) => {
    const reference = sourceCode.getScope(node).references.find(({ identifier }) => identifier === node);
    const name = reference?.resolved?.defs[0]?.name;
    const holder = name?.parent.type === 'AssignmentPattern' ? name.parent.parent : name?.parent;
    if (holder?.type === 'Property') return isSentenceProperty(holder.key, holder.computed);
    return holder?.type === 'VariableDeclarator' && holder.parent.kind === 'const' && isSentence(holder.init);
  };

  const isSentence = (node) => {
    switch (node?.type) {
      case 'Identifier':
        return isSentenceVariable(node);
      case 'MemberExpression':
        return isSentenceProperty(node.property, node.computed);
      case 'ChainExpression':
        return isSentence(node.expression);
      case 'LogicalExpression':
        return isSentence(node.left) || isSentence(node.right);
      case 'ConditionalExpression':
        return isSentence(node.consequent) || isSentence(node.alternate);
      case 'CallExpression':
        return keepingMethods.has(methodOf(node)) && isSentence(node.callee.object);
      default:
        return false;
    }
  };
  return isSentence;
}

const unread = {
  meta: {
    type: 'problem',
    docs: { description: 'No code matches, compares or cuts the sentence of an event, action, finding or result' },
    messages: { read: 'Do not match, compare or cut a sentence. Decide by the data that it was made from.' },
    schema: [],
  },
  create(context) {
    const isSentence = sentenceTest(context);
    const check = (node, ...operands) => {
      if (operands.some(isSentence)) context.report({ node, messageId: 'read' });
    };
    return {
      CallExpression(node) {
        const method = methodOf(node);
        if (readingMethods.has(method))
          check(node, node.callee.object, searchingMethods.has(method) ? node.arguments[0] : undefined);
      },
      'BinaryExpression[operator=/^[!=]==$/]'(node) {
        if (!isNothing(node.left) && !isNothing(node.right)) check(node, node.left, node.right);
      },
      SwitchStatement: (node) => check(node.discriminant, node.discriminant),
    };
  },
};

export default { meta: { name: 'sentences' }, rules: { unread } };
