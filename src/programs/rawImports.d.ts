/** Types Vite's `?raw` imports of scripts for the projects that are compiled without `vite/client`. */
declare module '*.js?raw' {
  const text: string;
  export default text;
}
declare module '*.ts?raw' {
  const text: string;
  export default text;
}
