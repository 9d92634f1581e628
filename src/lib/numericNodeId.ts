/** Recognizes nodes whose name is a number. That number is also the node's priority. */

/** True for "0" and "17", but not for "017" or "n17". */
export const isNumericNodeId = (id: string): boolean => /^(0|[1-9]\d*)$/.test(id);
