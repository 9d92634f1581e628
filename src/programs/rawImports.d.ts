/** Types the imports of files as text, for the projects that are compiled without `vite/client`. */
declare module '*.js?raw' {
  const text: string;
  export default text;
}
declare module '*.ts?raw' {
  const text: string;
  export default text;
}
declare module '*.py?raw' {
  const text: string;
  export default text;
}
declare module '*.pyi?raw' {
  const text: string;
  export default text;
}
