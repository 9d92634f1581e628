/** How stores of the browser are called in which the page of one folder is kept: others may lie on the same host. */
export const storeOf = (folder: string, name: string): string => `conclave ${folder} ${name}`;
