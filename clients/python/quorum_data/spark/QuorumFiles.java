import java.io.FileNotFoundException;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Base64;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.Path;
import org.apache.spark.SparkConf;
import org.apache.spark.deploy.SparkHadoopUtil;

/** Hadoop's file systems for Spark SQL's java_method, which passes only numbers and strings. */
public final class QuorumFiles {
    private static final Configuration CONFIGURATION = SparkHadoopUtil.get().newConfiguration(sparkConf());

    /** SparkEnv.get().conf(). The compiler cannot load SparkEnv, whose other methods need optional libraries. */
    private static SparkConf sparkConf() {
        try {
            Class type = Class.forName("org.apache.spark.SparkEnv");
            MethodHandles.Lookup methods = MethodHandles.publicLookup();
            Object environment = methods.findStatic(type, "get", MethodType.methodType(type)).invokeWithArguments();
            return (SparkConf) methods.findVirtual(type, "conf", MethodType.methodType(SparkConf.class))
                .invokeWithArguments(new Object[] {environment});
        } catch (Throwable error) {
            throw new IllegalStateException("Spark's configuration cannot be read", error);
        }
    }

    /** Returns the path with its scheme, relative to a folder. */
    public static String resolve(String folder, String path) {
        return new Path(folder, path).toString();
    }

    /** Returns the size of a file in bytes, or -1 if there is no such file. */
    public static long size(String name) throws IOException {
        Path path = new Path(name);
        try {
            FileStatus status = path.getFileSystem(CONFIGURATION).getFileStatus(path);
            return status.isFile() ? status.getLen() : -1;
        } catch (FileNotFoundException missing) {
            return -1;
        }
    }

    /** Returns a range of a file in Base64. */
    public static String read(String name, long offset, long count) throws IOException {
        Path path = new Path(name);
        byte[] bytes = new byte[(int) count];
        FSDataInputStream file = path.getFileSystem(CONFIGURATION).open(path);
        try {
            file.readFully(offset, bytes);
        } finally {
            file.close();
        }
        return Base64.getEncoder().encodeToString(bytes);
    }
}
