/** By default, Gradescope kills an autograder at 10 minutes or 768 MB, and the student gets 0. */

export const AUTOGRADER_SECONDS = 540;
/** Leaves room for Node.js, the submitted files and the interpreter's own memory. */
export const AUTOGRADER_HEAP_MIB = 320;
