/** Runs the type service off the page's thread. */

import { files } from "virtual:api-types";
import { expose } from "comlink";
import { createTypeService } from "./type-service.ts";

expose(createTypeService(files));
