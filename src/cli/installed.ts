/**
 * The entry point of the installed package: the public library API, plus the `classroom` helpers
 * that the server uses.
 */
export * from './library';
export * as classroom from './classroom';
