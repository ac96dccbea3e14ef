// tsup leaves the project's dependencies out of a bundle by default.
export default { noExternal: [/./] };
