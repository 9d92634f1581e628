/** Writes numbered nodes in their short form, for files and the CLI's output. */

function shortenNode(node: unknown): unknown {
  if (typeof node !== 'object' || node === null || !('id' in node && 'priority' in node))
    return node;
  return Object.keys(node).length === 2 && node.id === String(node.priority) ? node.priority : node;
}

/** A `JSON.stringify` replacer that writes the numbered nodes of any scenario as plain numbers. */
export function shortenNumberedNodes(key: string, value: unknown): unknown {
  return key === 'nodes' && Array.isArray(value) ? value.map(shortenNode) : value;
}
