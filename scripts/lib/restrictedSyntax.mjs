/**
 * An Oxlint plugin with ESLint's `no-restricted-syntax` rule, which Oxlint lacks. It reports every node that matches
 * a selector.
 * @typedef {Parameters<import('oxlint/plugins-dev').RuleTester['run']>[1]} Rule
 * @typedef {Parameters<ReturnType<Extract<Rule, { create: unknown }>['create']>[string] & {}>[0]} Node
 * @typedef {{ selector: string, message: string }} Restriction
 */

/** @type {Rule} */
const noRestrictedSyntax = {
  meta: { schema: false },
  create: (context) => {
    const restrictions = /** @type {Restriction[]} */ (/** @type {unknown} */ (context.options));
    return Object.fromEntries(
      restrictions.map(({ selector, message }) => [
        selector,
        (/** @type {Node} */ node) => context.report({ node: node, message }),
      ]),
    );
  },
};

export default {
  meta: { name: 'conclave' },
  rules: { 'no-restricted-syntax': noRestrictedSyntax },
};
