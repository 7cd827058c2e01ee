// The library's types name this class of Node.js.
type Buffer = Uint8Array;
