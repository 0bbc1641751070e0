export declare function writeVsix(file: string): string;
